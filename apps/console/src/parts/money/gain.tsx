import type { ResultOf } from 'gql.tada';
import type { Key } from '@jointly/languages';
import { graphql } from '../../api/graphql';
import { Card, Figure, Meter } from '../../components';
import { useVisit, useMemberVisit, type MemberVisit } from '../../visit';
import type { Money } from '../../texts/formatter';
import { partition } from 'es-toolkit';
import { sumValues } from '../../components/table/columns';
import { joinWithDots } from '../../texts/join';
import { isAboveZero } from './amounts';
import { basisText } from '../results/charts';

/** What something costs or brings alone and together. */
export const stageFields = graphql(`
  fragment StageFields on StageSaving {
    baselineCost {
      amount
      currency
    }
    jointCost {
      amount
      currency
    }
    saving {
      amount
      currency
    }
  }
`);

interface GainProps {
  readonly of: ResultOf<typeof stageFields> | null | undefined;
  readonly title: string;
  /** A text with the values `together` and `alone`. */
  readonly comparison: Key;
  readonly note?: string | undefined;
}

/**
 * A member's advantage from acting together: it bought at a lower price or sold at a higher one. Nothing is shown if
 * there is none.
 */
export function Gain({ of, title, comparison, note }: GainProps) {
  const { t, format } = useVisit();
  if (!of || !isAboveZero(of.saving)) return null;
  const { baselineCost: alone, jointCost: together, saving } = of;
  // Together, a purchase costs less, but a sale brings more. So either of the two amounts can be the larger one.
  const lower = Math.min(Number(alone.amount), Number(together.amount));
  const compared = t(comparison, { together: format.exact(together), alone: format.exact(alone) });
  return (
    <Card title={title} action={<Figure value={saving} />}>
      <Meter value={saving} of={lower + Number(saving.amount)} tone="gold" isThick />
      <small>
        {compared} {note}
      </small>
    </Card>
  );
}

/** The figure of class HARD: a saving that prices and invoices prove. */
export const provenSaving = <One extends { readonly class: string }>(all: readonly One[] | null | undefined) =>
  all?.find((one) => one.class === 'HARD');

/** A saving on one basis: that of a period, or all that an enterprise has realised. */
interface Savings {
  readonly basis: string;
  readonly class: string;
  readonly saving?: Money;
  readonly realised?: { readonly saving: Money } | null;
}
type AllSavings = readonly Savings[] | null | undefined;

/** Savings and gains are added up if evidence proves them, and if they are in the association's currency. */
export function splitSavings<One extends Savings>({ who }: MemberVisit, all: readonly One[] | null | undefined) {
  const known = (all ?? []).flatMap((one) => {
    const saving = one.saving ?? one.realised?.saving;
    return saving ? { ...one, saving } : [];
  });
  const [added, rest] = partition(
    known,
    (one) => one.class === 'HARD' && one.saving.currency === who.association!.currency,
  );
  return { added, rest, total: sumValues(added.map(({ saving }) => saving)) as Money | undefined };
}

/** What the total of savings consists of, and what is not in it. */
export function SavingsByBasis({ all }: { readonly all: AllSavings }) {
  const visit = useMemberVisit();
  const { added, rest } = splitSavings(visit, all);
  return [...added, ...rest].map((one) => (
    <small>
      {joinWithDots(
        visit.format.money(one.saving),
        basisText(visit, one.basis),
        rest.includes(one) && visit.t('saving.notAdded'),
      )}
    </small>
  ));
}
