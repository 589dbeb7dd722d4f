/** What a learner reads about an incident, as Markdown. The terminal, the folder, and the book all use these. */
import type { Incident } from './incident.ts';

export const POSTMORTEM_PROMPTS = [
  'What did the customer see, and which events led to it?',
  'Why did the change look safe, and which assumption was wrong?',
  'What would catch the next mistake of this kind before a customer does?',
];

export function ticketText({ ticket, goal }: Incident): string {
  return `${ticket}\n\n**It counts as reproduced** once ${goal}.`;
}

export function answerText({ answer, scenario, realCase }: Incident): string {
  const shares = { cause: 'with the same kind of cause', symptom: 'with the same symptom but another cause' };
  return [
    `**Our answer.** ${answer}`,
    ['```text', ...scenario, '```'].join('\n'),
    `**A real case, ${shares[realCase.shares]}.** ${realCase.text}`,
    `Source: <${realCase.source}>`,
  ].join('\n\n');
}

/** Said after an impact that a scenario has even on correct code. */
export const PROVES_NOTHING =
  'So it proves nothing about the recent changes: the system never promised to survive that. Use milder faults, or give the nodes time to recover.';
