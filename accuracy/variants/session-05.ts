import type { Variant } from '../alteration.ts';
import { preVoteInTheStore } from './other-elections.ts';

const READS = 'store/replicated/reads.ts';

export const typescript: Variant[] = [
  preVoteInTheStore,
  {
    id: 'all-is-more-than-a-majority',
    style: 'waits for a majority first, and then for all',
    file: 'store/replicated/acknowledge.ts',
    replace: [
      [
        "  if (ack === 'all') return leadership.isOnAll(index);\n  return leadership.isOnMajority(index);\n",
        `  const onMajority = await leadership.isOnMajority(index);
  return onMajority && (ack === 'majority' || (await leadership.isOnAll(index)));
`,
      ],
    ],
  },
  {
    id: 'session-looks-first',
    style: 'waits only if it has to',
    file: READS,
    replace: [
      [
        `    const caughtUp = await this.#keyValues.applied.reaches(token, this.#settings.sessionWaitMs);
    return caughtUp ? this.#keyValues.get(key) : undefined;
`,
        `    const { applied } = this.#keyValues;
    if (applied.value >= token) return this.#keyValues.get(key);
    if (await applied.reaches(token, this.#settings.sessionWaitMs)) return this.#keyValues.get(key);
    return undefined;
`,
      ],
    ],
  },
  {
    id: 'confirms-first',
    style: "confirms its leadership first, and then checks whether it's ready",
    file: READS,
    replace: [
      [
        `    if (!(await leadership.isReady()))
      throw noQuorum("This leader doesn't know yet what earlier ones promised.");
    if (!(await leadership.confirm())) throw noQuorum('No majority confirms that this node still leads.');
`,
        `    if (!(await leadership.confirm())) throw noQuorum('No majority confirms that this node still leads.');
    if (!(await leadership.isReady()))
      throw noQuorum("This leader doesn't know yet what earlier ones promised.");
`,
      ],
    ],
  },
  {
    id: 'asks-for-a-majority-again',
    style: 'asks again until the time is up if no majority confirms that it still leads',
    file: 'store/replicated/reads.ts',
    replace: [
      [
        "    if (!(await leadership.confirm())) throw noQuorum('No majority confirms that this node still leads.');\n",
        `    const until = performance.now() + this.#settings.requestTimeoutMs;
    while (!(await leadership.confirm())) {
      if (this.#leadership() !== leadership || performance.now() > until)
        throw noQuorum('No majority confirms that this node still leads.');
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
`,
      ],
    ],
  },
  {
    id: 'leader-has-no-leader-to-ask',
    style:
      "refuses a session read with a 503 if it can't catch up and is itself the leader, instead of leaving the read to the leader",
    file: 'store/replicated/reads.ts',
    replace: [
      [
        `    return caughtUp ? this.#keyValues.get(key) : undefined;
`,
        `    if (caughtUp) return this.#keyValues.get(key);
    // If this node leads, there's no other leader that could serve the read.
    if (this.#leadership() !== undefined) throw noQuorum(\`This leader hasn't committed entry \${token} yet.\`);
    return undefined;
`,
      ],
    ],
  },
  {
    id: 'strong-starts-over',
    style: 'starts over with both checks until the time is up, and asks each time whether it leads',
    file: 'store/replicated/reads.ts',
    replace: [
      [
        `    const leadership = this.#leadership();
    if (leadership === undefined) return undefined;
    if (!(await leadership.isReady()))
      throw noQuorum("This leader doesn't know yet what earlier ones promised.");
    if (!(await leadership.confirm())) throw noQuorum('No majority confirms that this node still leads.');
    return this.#keyValues.get(key);
`,
        `    const until = performance.now() + this.#settings.requestTimeoutMs;
    for (;;) {
      const leadership = this.#leadership();
      if (leadership === undefined) return undefined;
      if ((await leadership.isReady()) && (await leadership.confirm())) return this.#keyValues.get(key);
      if (performance.now() > until) throw noQuorum('No majority confirms that this node still leads.');
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
`,
      ],
    ],
  },
  {
    id: 'leadership-has-a-helper',
    style: 'adds a method to Leadership',
    file: 'store/replicated/reads.ts',
    replace: [['await leadership.confirm()', 'await leadership.mayRead()']],
    elsewhere: {
      'store/replicated/leadership.ts': [
        [
          '  isReady(): Promise<boolean> {',
          `  async mayRead(): Promise<boolean> {
    return !this.#over && this.confirm();
  }
  isReady(): Promise<boolean> {`,
        ],
      ],
    },
  },
];

export const python: Variant[] = [
  {
    id: 'reads-before-it-confirms',
    style: 'reads the value first, but returns it only after its leadership is confirmed',
    file: 'store/replicated/reads.py',
    replace: [
      [
        `        if not await leadership.confirm():
            raise no_quorum("No majority confirms that this node still leads.")
        return self._key_values.get(key)
`,
        `        held = self._key_values.get(key)
        if not await leadership.confirm():
            raise no_quorum("No majority confirms that this node still leads.")
        return held
`,
      ],
    ],
  },
  {
    id: 'prints-the-term',
    style: 'prints the term of its leadership',
    file: 'store/replicated/reads.py',
    replace: [
      [
        '        if not await leadership.confirm():',
        '        print(leadership.term)\n        if not await leadership.confirm():',
      ],
    ],
  },
  {
    id: 'held-as-plain-class',
    style: 'declares Held as a plain class, with a field of its own',
    file: 'store/replicated/key_values.py',
    replace: [
      [
        '@dataclass(slots=True)\nclass Held:',
        `class Held:
    def __init__(self, value, exists, version):
        self.value, self.exists, self.version = value, exists, version
        self.is_first = version == 1
`,
      ],
    ],
  },
];
