import { Figure } from './figures';
import { Card, Stack, type WithChildren } from './layout';

type Text = string | false | null | undefined;

/** What members are offered, in the words that its page, its task and its messages share. */
export interface Deal {
  /** "Sugar from North Mill" */
  readonly offer: string;
  /** Replaces `offer` below the joint action's title. */
  readonly subtitle?: string;
  /** "8.40 ETB" */
  readonly price?: Text;
  /** "per kg, at most 8.80" */
  readonly per?: Text;
  /** "Alone: 10.00. You save 16%." */
  readonly comparison?: Text;
  /** What the price includes, or why there is none. */
  readonly note?: Text;
  readonly deadline?: Text;
}

/** Heads a member's page. It leaves room for a field and a button on a phone's first screen. */
export const DealCard = ({ deal, children }: WithChildren & { readonly deal: Deal }) => (
  <Card id="deal">
    <Stack isTight>
      <h2>{deal.subtitle ?? deal.offer}</h2>
      {deal.price && <Figure value={deal.price} unit={deal.per} />}
      {deal.comparison && <p class="saving">{deal.comparison}</p>}
      <small>
        {deal.note} <b>{deal.deadline}</b>
      </small>
    </Stack>
    {children}
  </Card>
);
