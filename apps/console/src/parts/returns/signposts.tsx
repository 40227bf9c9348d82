// A plain credit note lowers all members' bills, and a lower hand-out leaves the goods with the association. These
// signposts lead people from those forms to "Goods went back".
import { Notice } from '../../components';
import { readText } from '../../forms/form-text';
import { question, type Ask } from '../../forms/questions';
import { useVisit } from '../../visit';

/** @param href the form, if the viewer may fill it in */
export function ReturnHint({ href }: { readonly href: string | false }) {
  const { t } = useVisit();
  return (
    <Notice>
      {t('returns.hint')} {href ? <a href={href}>{t('returns.title')}</a> : t('returns.byTreasurer')}
    </Notice>
  );
}

const isNewPlainCredit = (form: FormData): boolean =>
  readText(form, 'credits') !== '' &&
  !form.has('corrects') &&
  ![...form.keys()].some((name) => name.startsWith('returned.'));

/** Asks about a purchase's credit note for goods. */
export const askAboutSharedCredit: Ask = (form) => {
  const creditsGoods = form.get('lines.0.kind') === 'GOODS' && readText(form, 'lines.0.amount.amount').trim() !== '';
  return isNewPlainCredit(form) && creditsGoods ? [question('CREDIT_FOR_ALL', 'noReturn', {}, 'credits')] : [];
};
