/** SECURITY.md, "What dsc protects": the server that all systems share, except the chat in Python. */
import { protectedNodes } from '../../suites/protected-nodes.ts';

protectedNodes(1);
