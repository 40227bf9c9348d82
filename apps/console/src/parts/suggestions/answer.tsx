// A member can suggest a joint action, such as "Who else needs sugar?", and others answer "Me too". An answer binds
// nobody. The quantity 0 withdraws it.
import { Badge, Button, Hidden, Input, MenuForm, MutationForm, RowMenu } from '../../components';
import { useVisit, type Firm } from '../../visit';
import { writeOwnAnswer, writeQuestion, type Suggestion } from './suggestion';

interface Props {
  readonly suggestion: Suggestion;
  readonly firm: Firm;
}

function QuantityInput({ suggestion: { unit, kind, myAnswer } }: Props) {
  const { t } = useVisit();
  if (!unit) return null;
  const label = t('suggestion.quantityIn', { kind, unit });
  const isAboutGoods = kind === 'PURCHASE' || kind === 'SALE';
  return (
    <>
      <Input name="quantity" label={label} value={myAnswer?.quantity} expected={null} required={isAboutGoods} />
      {/* With the unit, "30 kg" is read as 30. */}
      <Hidden values={{ unit }} />
    </>
  );
}

function GivenAnswer({ suggestion, firm }: Props) {
  const visit = useVisit();
  const { t } = visit;
  const values = { suggestionId: suggestion.id, enterpriseId: firm.id };
  const question = writeQuestion(visit, suggestion);
  const toEntry = (title: string) => ({ title, heading: title, note: question });
  return (
    <>
      <Badge tone="good">{writeOwnAnswer(visit, suggestion)}</Badge>
      <RowMenu about={question}>
        {suggestion.unit && (
          <MenuForm {...toEntry(t('suggestion.change'))} mutation="answerSuggestion" values={values}>
            <QuantityInput suggestion={suggestion} firm={firm} />
          </MenuForm>
        )}
        <MenuForm
          {...toEntry(t('suggestion.withdraw'))}
          mutation="answerSuggestion"
          values={{ ...values, quantity: '0' }}
          done={t('suggestion.withdrawn')}
          isDangerous
        />
      </RowMenu>
    </>
  );
}

/** The form "Me too", or the firm's answer with the ways to change it. */
export function Answer({ suggestion, firm }: Props) {
  const { t } = useVisit();
  if (suggestion.myAnswer) return <GivenAnswer suggestion={suggestion} firm={firm} />;
  return (
    <MutationForm
      class="inline"
      mutation="answerSuggestion"
      values={{ suggestionId: suggestion.id, enterpriseId: firm.id }}
    >
      <QuantityInput suggestion={suggestion} firm={firm} />
      <Button>{t('suggestion.meToo')}</Button>
    </MutationForm>
  );
}
