// A round can take a newer price list before it is ordered. This card shows what that did to a basket, and asks the
// member whether it accepts the lines that became dearer or were replaced.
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
export function changeColumns<Shown extends Change>(visit: Visit) {
  const { t } = visit;
  const priceColumn = (name: 'before' | 'after', oppositeSide: 'before' | 'after'): Column<Shown> => ({
    label: t(name === 'before' ? 'round.changes.before' : 'round.changes.after'),
    value: (change) => {
      const article = change[name];
      return article && getListPrice(article);
    },
    note: (change) => describeDifferences(visit, change[name], change[oppositeSide]),
  });
  const outcome: Column<Shown> = {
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
  readonly waiting: readonly LineChange[];
}

const Choices = ({ waiting }: Pick<AnswerProps, 'waiting'>) =>
  waiting.map(({ before, after }) => (
    <Checkbox name="accepts" value={before.code} checked>
      {(after ?? before).name}
    </Checkbox>
  ));

function OwnAnswer({ values, waiting }: AnswerProps) {
  const { t, linkTo } = useMemberVisit();
  const form = { mutation: 'answerNewPrices', then: linkTo('rounds', values['roundId'] ?? '') } as const;
  return (
    <>
      <Form {...form} values={values} submit={t('round.newPrices.yes', { count: waiting.length })}>
        {waiting.length > 1 ? <Choices waiting={waiting} /> : <Hidden values={{ accepts: waiting[0]?.before.code }} />}
      </Form>
      <Row>
        <Form {...form} values={{ ...values, declines: 'true' }} submit={t('round.newPrices.no')} look="plain" />
      </Row>
    </>
  );
}

function AnswerOnPaper({ values, waiting }: AnswerProps) {
  const { t, linkTo } = useMemberVisit();
  return (
    <Form
      mutation="answerNewPrices"
      values={values}
      submit={t('round.newPrices.savePaper')}
      then={linkTo('rounds', values['roundId'] ?? '', 'baskets')}
    >
      <p>{t('round.newPrices.onPaper')}</p>
      <Choices waiting={waiting} />
      <Input name="evidence" label={t('round.paper.signed')} required />
    </Form>
  );
}

export function PriceChanges({ round, enterpriseId, isFromPaper, mayAnswer, isEditing }: Props) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  if (!round?.basket) return null;
  const changes = round.basket.priceChanges;
  const waiting = changes.filter(({ awaitsAnswer }) => awaitsAnswer);
  // A line that changed for the worse is out of the basket, unless the member can still accept it.
  const isDropped = ({ outcome, awaitsAnswer }: LineChange) => tones[outcome] !== 'good' && !awaitsAnswer;
  const values = { roundId: round.id, enterpriseId, version: String(round.version) };
  const Answer = isFromPaper ? AnswerOnPaper : OwnAnswer;
  const title = t('round.newPrices.basket');
  return (
    <Card title={title} note={waiting.length > 0 && t('round.newPrices.waiting', { count: waiting.length })}>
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
      {waiting.length > 0 && mayAnswer && <Answer values={values} waiting={waiting} />}
      {waiting.length > 0 && isEditing && <small>{t('round.newPrices.savingDrops')}</small>}
    </Card>
  );
}
