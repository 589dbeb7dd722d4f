// The levels change how a leader reads, so this check from session 4 can fail again.
export { check } from '../../session-04/checks/new-leader-waits.ts';
