// A firm votes as on a ballot paper: it marks its answers to the open items, and sends them together. Its votes also
// count for the members that named the firm as their proxy.
import { maySend } from '../../api/mutations';
import { Button, MutationForm, type WithChildren } from '../../components';
import type { Check } from '../../forms/define-form';
import { question } from '../../forms/questions';
import { fieldsAfter } from '../../forms/requests';
import { useMemberVisit, type Firm } from '../../visit';
import type { Item, MeetingWithConsortium } from './query';

const choices = ['FOR', 'AGAINST', 'ABSTAIN'] as const;

/** Stops a ballot paper without a new answer. A form with a single vote has it in `choice`. */
export const requireNewVote: Check = (form) =>
  form.has('choice') || fieldsAfter('each.', form).some(([, answer]) => answer)
    ? form
    : question('NO_NEW_VOTE', '', {});

/** Finds the firm's ballot, if the viewer can cast it now. If tellers count the votes in the room, nobody votes here. */
function findOpenBallot({ byTellers, consortium }: MeetingWithConsortium, item: Item, firm: Firm) {
  const isOpen = !byTellers && item.standing && maySend(consortium, 'castBallot');
  return isOpen ? item.ballots.find(({ enterprise }) => enterprise?.id === firm.id) : undefined;
}

/** Makes one form of the agenda's items, if the viewer can vote on any. Its button stays in view. */
export function BallotPaper({ meeting, children }: WithChildren & { readonly meeting: MeetingWithConsortium }) {
  const { t, firm } = useMemberVisit();
  const ballots = meeting.items.flatMap((item) => (firm && findOpenBallot(meeting, item, firm)) ?? []);
  if (!firm || ballots.length === 0) return <>{children}</>;
  const count = ballots.filter(({ choice }) => choice).length;
  return (
    <MutationForm mutation="castBallot" values={{ enterpriseId: firm.id }} class="stack">
      {children}
      <div class="checkout">
        <small>{t('meeting.vote.sent', { count, all: ballots.length })}</small>
        <Button look={count < ballots.length ? 'primary' : 'plain'}>{t('meeting.vote.submit')}</Button>
      </div>
    </MutationForm>
  );
}

interface BallotProps {
  readonly meeting: MeetingWithConsortium;
  readonly item: Item;
  readonly firm: Firm;
}

/** The answers to one item, inside a `BallotPaper`. */
export function Ballot({ meeting, item, firm }: BallotProps) {
  const { t, format } = useMemberVisit();
  const ballot = findOpenBallot(meeting, item, firm);
  if (!ballot) return null;
  const representedNames = item.ballots
    .filter(({ proxy, choice }) => proxy?.id === firm.id && !choice)
    .map(({ enterprise }) => format.name(enterprise));
  return (
    // "Yes" alone says nothing to the user of a screen reader, so the question names the group.
    <fieldset aria-labelledby={item.id}>
      <legend>{t('meeting.vote.title', { firm: firm.name })}</legend>
      <Answers name={`each..${meeting.items.indexOf(item)}.`} itemId={item.id} savedChoice={ballot.choice} />
      <small>
        {representedNames.length > 0 && `${t('meeting.vote.alsoFor', { firms: format.list(representedNames) })} `}
        {ballot.choice &&
          t(meeting.canEndEarly ? 'meeting.vote.changeUntilCount' : 'meeting.vote.changeUntil', {
            time: format.end(meeting.endsAt, format.now),
          })}
      </small>
    </fieldset>
  );
}

interface AnswersProps {
  readonly name: string;
  readonly itemId: string;
  readonly savedChoice: (typeof choices)[number] | null;
}

/** The saved answer has an empty value. It is not sent again, and so can't undo a newer vote from another screen. */
function Answers({ name, itemId, savedChoice }: AnswersProps) {
  const { t, refused } = useMemberVisit();
  const toValue = (choice: string) =>
    choice === savedChoice ? '' : new URLSearchParams({ itemId, choice }).toString();
  const markedChoice = choices.find((choice) => toValue(choice) === refused?.form.get(name)) ?? savedChoice;
  return choices.map((choice) => (
    <label class="choice">
      <input type="radio" name={name} value={toValue(choice)} checked={choice === markedChoice} />
      {choice === savedChoice && '✓ '}
      {t(`meeting.choices.${choice}`)}
    </label>
  ));
}
