import type { ComponentChildren } from 'preact';
import { Form } from '../../../components';
import type { MutationFormProps } from '../../../components/form';
import type { PageContent } from '../../../frame';
import { formPage } from '../../../parts/page-content';
import type { MemberVisit } from '../../../visit';

interface Mending extends Pick<MutationFormProps, 'mutation' | 'values' | 'done'> {
  readonly title: string;
  /** The text below the title, which says what the form will change. */
  readonly note: string;
  readonly submit?: string;
  readonly look?: 'danger';
}

/** A page with one form that corrects or withdraws something in a purchase. It leads back to the purchase. */
export function mendingPage(
  { t, linkTo }: MemberVisit,
  purchase: { readonly id: string; readonly title: string },
  { title, note, values, submit = t('round.receipt.save'), ...form }: Mending,
  fields?: ComponentChildren,
): PageContent {
  const back = linkTo('purchases', purchase.id);
  return formPage(
    { back: [back, purchase.title], title, note },
    <Form {...form} values={{ purchaseId: purchase.id, ...values }} submit={submit} then={back} cancel={back}>
      {fields}
    </Form>,
  );
}
