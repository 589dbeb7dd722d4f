// Now that a follower compares logs, it has more ways to get its timer wrong.
export { check } from '../../session-08/checks/any-peers.ts';
