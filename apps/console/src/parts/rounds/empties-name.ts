import type { Visit } from '../../visit';

/** Empties of unknown goods are stored under their deposit, such as "0.15 EUR". Returns undefined for other names. */
export function nameEmpties({ t, format }: Pick<Visit, 't' | 'format'>, name: string): string | undefined {
  const [, amount, currency] = /^(\d+(?:\.\d+)?) ([A-Z]{3})$/.exec(name) ?? [];
  if (!amount || !currency) return undefined;
  return t('round.empties.atDeposit', { deposit: format.exact({ amount, currency }), currency });
}
