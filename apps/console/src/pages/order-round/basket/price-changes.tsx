// A round can take a newer price list before it is ordered. This card shows how the new prices changed a member's
// basket. It asks whether the member accepts the lines that became dearer or were replaced.
import { Card, Checkbox, Form, Hidden, Input, Row, Table, type Column } from '../../../components';
import { joinWithDots } from '../../../texts/join';
import { useMemberVisit, type Visit } from '../../../visit';
import { getListPrice } from '../words';
import { describeDifferences } from './offer-words';
import type { LineChange, RepricedRound } from './price-changes.query';

type Change = Pick<LineChange, 'before' | 'after' | 'outcome'>;

const tones = {
  CHEAPER: 'good',
  RESTORED: 'good',
  DEARER: 'wait',
  REPLACED: 'wait',
  RESIZED: 'bad',
  WITHDRAWN: 'bad',
} as const;

/** The columns for an article's old price, its new price, and what that means for a line of a basket. */
export function changeColumns<ChangeRow extends Change>(visit: Visit) {
  const { t } = visit;
  const priceColumn = (side: 'before' | 'after', oppositeSide: 'before' | 'after'): Column<ChangeRow> => ({
    label: t(side === 'before' ? 'round.changes.before' : 'round.changes.after'),
    value: (change) => {
      const article = change[side];
      return article && getListPrice(article);
    },
    note: (change) => describeDifferences(visit, change[side], change[oppositeSide]),
  });
  const outcome: Column<ChangeRow> = {
    label: t('round.changes.kind'),
    value: (change) => t(`round.newPrices.outcome.${change.outcome}`),
    tone: (change) => tones[change.outcome],
    place: 'key',
  };
  return { before: priceColumn('before', 'after'), after: priceColumn('after', 'before'), outcome };
}

interface Props {
  readonly round: RepricedRound | undefined;
  readonly enterpriseId: string;
  /** Set if an officer enters the answer from a signed paper. */
  readonly isFromPaper?: boolean;
  readonly mayAnswer: boolean;
  /** Set if the form of the basket follows. */
  readonly isEditing?: boolean;
}

interface AnswerProps {
  readonly values: Readonly<Record<string, string>>;
  /** The changed lines that wait for the member's yes. */
  readonly linesToAnswer: readonly LineChange[];
}

const Choices = ({ linesToAnswer }: Pick<AnswerProps, 'linesToAnswer'>) =>
  linesToAnswer.map(({ before, after }) => (
    <Checkbox name="accepts" value={before.code} checked>
      {(after ?? before).name}
    </Checkbox>
  ));

/** The forms with which the member itself accepts or declines the changed lines. */
function OwnAnswer({ values, linesToAnswer }: AnswerProps) {
  const { t, linkTo } = useMemberVisit();
  const form = { mutation: 'answerNewPrices', then: linkTo('rounds', values['roundId'] ?? '') } as const;
  return (
    <>
      <Form {...form} values={values} submit={t('round.newPrices.yes', { count: linesToAnswer.length })}>
        {linesToAnswer.length > 1 ? (
          <Choices linesToAnswer={linesToAnswer} />
        ) : (
          <Hidden values={{ accepts: linesToAnswer[0]?.before.code }} />
        )}
      </Form>
      <Row>
        <Form {...form} values={{ ...values, declines: 'true' }} submit={t('round.newPrices.no')} look="plain" />
      </Row>
    </>
  );
}

/** The form in which an officer enters the member's answer from a signed paper. */
function AnswerOnPaper({ values, linesToAnswer }: AnswerProps) {
  const { t, linkTo } = useMemberVisit();
  return (
    <Form
      mutation="answerNewPrices"
      values={values}
      submit={t('round.newPrices.savePaper')}
      then={linkTo('rounds', values['roundId'] ?? '', 'baskets')}
    >
      <p>{t('round.newPrices.onPaper')}</p>
      <Choices linesToAnswer={linesToAnswer} />
      <Input name="evidence" label={t('round.paper.signed')} required />
    </Form>
  );
}

export function PriceChanges({ round, enterpriseId, isFromPaper, mayAnswer, isEditing }: Props) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  if (!round?.basket) return null;
  const changes = round.basket.priceChanges;
  const linesToAnswer = changes.filter(({ awaitsAnswer }) => awaitsAnswer);
  // A line that changed for the worse is out of the basket, unless the member can still accept it.
  const isDropped = ({ outcome, awaitsAnswer }: LineChange) => {
    const isImproved = outcome === 'CHEAPER' || outcome === 'RESTORED';
    return !isImproved && !awaitsAnswer;
  };
  const values = { roundId: round.id, enterpriseId, version: String(round.version) };
  const Answer = isFromPaper ? AnswerOnPaper : OwnAnswer;
  const title = t('round.newPrices.basket');
  return (
    <Card
      title={title}
      note={linesToAnswer.length > 0 && t('round.newPrices.waiting', { count: linesToAnswer.length })}
    >
      <Table
        name={title}
        isBare
        rows={changes}
        pageSize={Infinity}
        columns={{
          article: {
            label: t('round.article'),
            value: ({ before }) => before.name,
            note: (change) =>
              joinWithDots(
                format.quantity({ value: change.quantity, unit: change.before.unit }),
                change.most !== change.quantity && t('round.basket.upTo', { most: format.number(change.most) }),
                isDropped(change) && t('round.newPrices.dropped'),
              ),
          },
          ...changeColumns<LineChange>(visit),
        }}
      />
      {linesToAnswer.length > 0 && mayAnswer && <Answer values={values} linesToAnswer={linesToAnswer} />}
      {linesToAnswer.length > 0 && isEditing && <small>{t('round.newPrices.savingDrops')}</small>}
    </Card>
  );
}
