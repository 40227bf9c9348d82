// The page that charges or credits the same amount to each of the chosen members, apart from their dues.
import { Checkbox, CheckboxList, Form, Input } from '../../../components';
import { formerMembersByName, membersByName } from '../../../parts/pickers/members-by-name';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { listCategories } from '../categories';
import { formPage } from '../../../parts/page-content';
import { RunFields, buildTextsForNextPeriod } from './dues-terms';

export async function chargeMembers(visit: MemberVisit, book: Book) {
  const { t, linkTo, refused } = visit;
  const [members, formerMembers] = await Promise.all([membersByName(visit), formerMembersByName(visit)]);
  const categories = { 'revenue:dues': book.nameCategory('revenue:dues'), ...listCategories(visit, book) };
  // Once the API has refused the charge as a repeat, the form has a box to confirm that it is meant.
  const wasRefusedAsRepeat =
    refused?.form.has('isRepeated') || refused?.reasons.some(({ path }) => path === 'isRepeated');
  return formPage(
    { back: book.back, title: t('charges.title'), note: t('charges.help') },
    <Form
      mutation="proposeCharges"
      submit={t('common.sendForApproval')}
      values={{ book: book.consortium }}
      then={linkTo('money', 'batches', '{id}')}
      done={t('money.forms.entry.done')}
    >
      {wasRefusedAsRepeat && <Checkbox name="isRepeated">{t('charges.repeat')}</Checkbox>}
      <Input
        name="isCredit"
        label={t('common.type')}
        type="radio"
        options={{ false: t('charges.charge'), true: t('charges.credit') }}
        required
      />
      <RunFields texts={{ ...buildTextsForNextPeriod(visit, undefined), 'run.title': '' }} />
      <Input name="amount" label={t('dues.amount', { currency: book.currency })} currency={book.currency} size={14} />
      <Input name="account" label={t('money.category')} options={categories} />
      {!book.consortium && (
        <Checkbox name="all.memberIds" value={JSON.stringify(members.map(({ id }) => id))}>
          {t('charges.all', { count: members.length })}
        </Checkbox>
      )}
      <CheckboxList name="memberIds" label={t('common.members')} options={members} />
      {formerMembers.length > 0 && (
        <CheckboxList name="memberIds" label={t('charges.former')} options={formerMembers} />
      )}
    </Form>,
  );
}
