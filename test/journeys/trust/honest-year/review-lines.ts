import type { Officers } from './officers';

interface Line {
  readonly amount: { readonly amount: string } | null;
  readonly group: string;
  readonly backing: string | null;
  readonly routine: string | null;
  readonly markDetails: readonly { readonly mark: string; readonly doubt: string | null }[];
}

/** Each line of this amount as its routine or group, its backing, and its doubts or marks. */
export async function readLines(officers: Officers, amount: number, filter: string): Promise<string[]> {
  const { auditAccess } = await officers.village.by.cashier.ask(`{ auditAccess { fullReview(first: 100 ${filter}) {
    nodes { amount { amount } group backing routine markDetails { mark doubt } } } } }`);
  const lines: Line[] = auditAccess.fullReview.nodes;
  return lines
    .filter((line) => Number(line.amount?.amount) === amount)
    .map(({ group, routine, backing, markDetails }) =>
      [routine ?? group, backing ?? [], markDetails.map(({ mark, doubt }) => doubt ?? mark)].flat().join(' '),
    )
    .sort();
}
