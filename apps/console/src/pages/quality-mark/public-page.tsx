import { findLanguage, translatorFor } from '@jointly/languages';
import type { Licence, NoLicence } from '@jointly/console-contract';
import { Card, Field, Notice, PageHeader } from '../../components';
import { refuse } from '../../forms/refuse';
import { renderPage } from '../../frame';
import { languageOfBrowser } from '../../texts/language';
import { Formatter } from '../../texts/formatter';
import { useVisit } from '../../visit';

/**
 * The page for somebody who looks up the code on a product: the holder, the products, and whether the licence is valid.
 */
export function markPage(request: Request, result: Licence | NoLicence): Response {
  const address = new URL(request.url);
  // The language comes from the address or the browser, and never from the cookie. Shared caches may keep one page for
  // everybody with the same `accept-language`.
  const t = translatorFor(findLanguage(address.searchParams.get('language')) ?? languageOfBrowser(request.headers));
  const hasLicence = 'mark' in result;
  const isDayWrong = !hasLicence && result.status === 400;
  const format = new Formatter(t, hasLicence ? result.timeZone : 'UTC', new Date().toISOString());
  const visit = { address, t, format, refused: isDayWrong ? refuseDay(address) : undefined };
  const explain = (fault: NoLicence) => (fault.status === 404 ? t('qualityMark.check.notFound') : t.refusal(fault));
  const body = hasLicence ? (
    <LicenceDetails licence={result} />
  ) : (
    <PageHeader title={isDayWrong ? t('qualityMark.title') : explain(result)} />
  );
  return renderPage(visit, {
    title: hasLicence ? result.mark : t('qualityMark.title'),
    status: hasLicence ? 200 : result.status,
    body: (
      <>
        {body}
        <form class="inline">
          <input type="hidden" name="language" value={t.language} />
          <Field type="date" name="at" label={t('qualityMark.check.date')} required />
          <button>{t('qualityMark.check.submit')}</button>
        </form>
      </>
    ),
  });
}

function refuseDay({ searchParams }: URL) {
  const typed = searchParams.get('at') ?? '';
  const form = new FormData();
  form.set('at', typed);
  return { form, reasons: [refuse('NOT_A_PAST_DAY', 'at', { typed })] };
}

function LicenceDetails({ licence }: { readonly licence: Licence }) {
  const { t, format, address } = useVisit();
  // An address with a date shows the licence as it was at that time. The licence may have changed since, so a valid
  // licence is shown in green only for today.
  const isToday = !address.searchParams.has('at');
  const validTone = isToday ? 'good' : undefined;
  const { mark, givenBy, requirements, holder, standing, products, decidedAt, endsAt, at } = licence;
  if (standing === 'WITHDRAWN')
    return (
      <>
        <PageHeader title={mark} note={t('qualityMark.check.givenBy', { association: givenBy })} />
        <Notice tone="bad">{t('qualityMark.check.withdrawn')}</Notice>
      </>
    );
  return (
    <>
      <PageHeader title={mark} note={t('qualityMark.check.givenBy', { association: givenBy })} />
      <Card>
        <p>{t('qualityMark.check.statusOn', { day: format.day(at) })}</p>
        <Notice tone={standing === 'VALID' ? validTone : 'bad'}>
          <b>{t(`qualityMark.standings.${standing}`)}</b>
        </Notice>
        <p>{t('qualityMark.check.validity', { day: format.day(decidedAt), end: format.lastDay(endsAt) })}</p>
        {!isToday && <a href={`?language=${t.language}`}>{t('qualityMark.check.showToday')}</a>}
      </Card>
      <Card title={format.name(holder)}>
        <ul>
          {products.map((product) => (
            <li>{product}</li>
          ))}
        </ul>
      </Card>
      <Card title={t('qualityMark.requirements')}>
        <p>{requirements}</p>
      </Card>
    </>
  );
}
