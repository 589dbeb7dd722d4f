/** What a dead node would say about itself, going by its disk: `raft.log`, which `solutions/consensus/storage.ts` writes. */
export function answerFromRaft(path: string, file: string): unknown {
  let saved = { currentTerm: 0, votedFor: null as string | null };
  const log: { index: number; term: number }[] = [];
  for (const line of file.split('\n').filter(Boolean)) {
    const { entry, cutFrom, ...state } = JSON.parse(line);
    if (entry) log.push(entry);
    else if (cutFrom) log.length = cutFrom - 1;
    else saved = state;
  }
  const { index: lastLogIndex = 0, term: lastLogTerm = 0 } = log.at(-1) ?? {};
  if (path === '/status') return { ...saved, lastLogIndex, lastLogTerm };
  const from = Number(/from=(\d+)/.exec(path)?.[1] ?? 1);
  return log.slice(from - 1);
}
