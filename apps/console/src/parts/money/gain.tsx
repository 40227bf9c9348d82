import type { ResultOf } from 'gql.tada';
import type { Key, Translate } from '@jointly/languages';
import { graphql } from '../../api/graphql';
import { Card, Figure, Meter } from '../../components';
import { useVisit } from '../../visit';
import { isAboveZero } from './amounts';
import type { Money } from '../../texts/formatter';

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
  if (!of || Number(of.saving.amount) <= 0) return null;
  const { baselineCost: alone, jointCost: together, saving } = of;
  // Together, a purchase costs less, but a sale brings more. So either of the two amounts can be the larger one.
  const lower = Math.min(Number(alone.amount), Number(together.amount));
  const compared = t(comparison, { together: format.exact(together), alone: format.exact(alone) });
  return (
    <Card title={title} action={<Figure value={saving} />}>
      <Meter value={Number(saving.amount)} of={lower + Number(saving.amount)} tone="gold" isThick />
      <small>
        {compared} {note}
      </small>
    </Card>
  );
}

/** The figure of class HARD: a saving that prices and invoices prove. */
export const provenSaving = <One extends { readonly class: string }>(all: readonly One[] | null | undefined) =>
  all?.find((one) => one.class === 'HARD');

interface Savings {
  readonly basis: string;
  readonly class: string;
  readonly realised: { readonly saving: Money } | null;
}

const otherGains = ['HIRE_RATE', 'GATE_PRICE', 'CAMPAIGN_SALES'] as const;

/** Whether a figure with this basis is another advantage than a saving by buying together. */
const isOtherGain = (basis: string): basis is (typeof otherGains)[number] => otherGains.some((one) => one === basis);

/** The proven saving by buying together. */
export const provenByBuying = <One extends Pick<Savings, 'basis' | 'class'>>(all: readonly One[] | null | undefined) =>
  provenSaving(all?.filter(({ basis }) => !isOtherGain(basis)));

/**
 * What an enterprise saved by buying together, and its other advantages, such as what it gained by selling together. These
 * figures are never added up.
 */
export function splitSavings(t: Translate, all: readonly Savings[] | null | undefined) {
  const others = (all ?? []).flatMap(({ basis, realised }) => {
    const what = isOtherGain(basis) && t(`home.otherGains.${basis}`);
    return what && realised && isAboveZero(realised.saving) ? [{ what, saving: realised.saving }] : [];
  });
  return { total: provenByBuying(all)?.realised?.saving, others };
}
