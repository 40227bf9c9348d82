// `/suggestions/new`: a member asks who else wants to buy, sell, share a machine or go to a fair.
import { Form, Input, Notice } from '../../components';
import type { Page } from '../../page';
import { formPage, withHeader } from '../../parts/page-content';
import { findOwnFirm } from '../../parts/suggestions/suggestion';

const kinds = ['PURCHASE', 'SALE', 'MACHINE', 'FAIR'] as const;

export const newSuggestion: Page = (visit) => {
  const { t, linkTo } = visit;
  const firm = findOwnFirm(visit);
  if (!firm) return undefined;
  const rules = visit.who.association?.rules;
  const header = { title: t('suggestion.start'), back: [linkTo(), t('navigation.to.home')] } as const;
  if (!rules?.membersMayStart) return withHeader(header, <Notice>{t('suggestion.new.turnedOff')}</Notice>);
  const options = t.labels('suggestion.kind', kinds);
  return formPage(
    { ...header, note: t('suggestion.new.note', { name: firm.name }) },
    <Form
      mutation="suggestJointAction"
      values={{ enterpriseId: firm.id }}
      then={linkTo('suggestions', '{id}')}
      submit={t('suggestion.new.submit')}
    >
      <Input name="kind" label={t('suggestion.new.kind')} options={options} />
      <Input name="text" label={t('suggestion.new.text')} hint={t('suggestion.new.textHint')} maxLength={100} />
      <div class="pair">
        <Input name="quantity" unitFrom="quantity.unit" label={t('suggestion.new.quantity')} />
        <Input name="quantity.unit" label={t('suggestion.new.unit')} required={false} maxLength={20} />
      </div>
      <small>
        {t('suggestion.new.quantityHint')} {t(`suggestion.whoSees.${rules.disclosure}`)}
      </small>
    </Form>,
  );
};
