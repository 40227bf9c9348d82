import type { Visit } from '../../visit';

interface ProposedEntry {
  readonly kind: string;
  readonly terms: readonly { readonly field: string; readonly value: string }[];
}

/** Every entry in the books is proposed as a PAYMENT. This gives the question for one that is none, such as a reversal. */
export function askAboutEntry({ t }: Visit, { kind, terms }: ProposedEntry): string | undefined {
  const term = kind === 'PAYMENT' ? terms.find(({ field }) => field === 'kind') : undefined;
  const name = term && t.optional(`money.entryKinds.${term.value}`);
  return name && t('approval.ask.entry', { kind: name });
}
