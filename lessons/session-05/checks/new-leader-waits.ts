// The levels change how a leader reads, which can break this promise of session 4.
export { check } from '../../session-04/checks/new-leader-waits.ts';
