import { Figure } from './figures';
import { Card, Stack, type WithChildren } from './layout';

type Text = string | false | null | undefined;

/** What a joint action offers to members, in words. Its page, its task and its messages all use these words. */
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

/** The card at the top of a member's page. It is short, so that a field and a button fit below it on a phone. */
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
