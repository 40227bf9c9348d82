import { countBy, memoize } from 'es-toolkit';
import { countryOf } from '@jointly/contacts';
import { isCurrency } from '@jointly/kernel';
import { languageNames } from '../../language/chosen-language';
import { Button, Card, Checkbox, Field, Row, Stack } from '../../components';
import type { PageContent } from '../../frame';
import { withHeader } from '../../parts/page-content';
import { useVisit, type Visit } from '../../visit';

type Option = readonly [value: string, label: string];

function sortByLabel(options: readonly Option[], language: string): Record<string, string> {
  const sorted = [...options].sort(([, leftLabel], [, rightLabel]) => leftLabel.localeCompare(rightLabel, language));
  return Object.fromEntries(sorted);
}

const getCurrencyOptions = memoize((language: string) => {
  const names = new Intl.DisplayNames(language, { type: 'currency' });
  const codes = Intl.supportedValuesOf('currency').filter(isCurrency);
  const options = codes.map((code): Option => {
    const capitalizedName = names.of(code)?.replace(/^./, (letter) => letter.toUpperCase());
    return [code, `${capitalizedName} (${code})`];
  });
  return sortByLabel(options, language);
});

/** Time zones are named by their country. A city is named only where a country has several zones. */
const getTimeZoneOptions = memoize((language: string) => {
  const names = new Intl.DisplayNames(language, { type: 'region' });
  const zones = Intl.supportedValuesOf('timeZone').flatMap((timeZone) => {
    const country = countryOf({ timeZone });
    return country ? [{ timeZone, country }] : [];
  });
  const zoneCountByCountry = countBy(zones, ({ country }) => country);
  const options = zones.map(({ timeZone, country }) => {
    const city = timeZone.replace(/.*\//, '').replaceAll('_', ' ');
    const citySuffix = zoneCountByCountry[country] === 1 ? '' : ` (${city})`;
    return [timeZone, `${names.of(country)}${citySuffix}`] as const;
  });
  return { ...sortByLabel(options, language), UTC: 'UTC' };
});

/** The form for a new association and its two officers. */
export const setupForm = ({ t }: Visit): PageContent =>
  withHeader(
    { title: t('setup.title'), note: t('setup.help') },
    <form method="post">
      <Stack>
        <Association />
        <Officer role="coordinator" />
        <Officer role="treasurer" />
        <Row>
          <Button look="primary">{t('setup.submit')}</Button>
        </Row>
      </Stack>
    </form>,
  );

function Association() {
  const { t } = useVisit();
  const requiredChoiceProps = { blank: t('setup.choose'), required: true };
  return (
    <Card title={t('setup.association')}>
      <div class="form">
        <Field name="name" label={t('setup.name')} size={32} autocomplete="organization" required />
        <Field
          name="timeZone"
          label={t('setup.timeZone')}
          hint={t('setup.timeZoneHelp')}
          options={getTimeZoneOptions(t.language)}
          {...requiredChoiceProps}
        />
        <Field
          name="currency"
          label={t('setup.currency')}
          hint={t('setup.currencyHelp')}
          options={getCurrencyOptions(t.language)}
          {...requiredChoiceProps}
        />
        <Field
          name="locale"
          label={t('setup.language')}
          hint={t('setup.languageHelp')}
          options={languageNames()}
          value={t.language}
        />
        <Checkbox name="membersMayStart" checked>
          {t('change.field.membersMayStart')}
        </Checkbox>
        <Checkbox name="splitsAtOnce" checked>
          {t('change.field.splitsAtOnce')}
        </Checkbox>
      </div>
    </Card>
  );
}

function Officer({ role }: { readonly role: 'coordinator' | 'treasurer' }) {
  const { t } = useVisit();
  // Each officer has a separate autocomplete section, so that a browser does not fill in the same person for both.
  const fieldProps = (name: string, autocompleteToken = name) => ({
    name: `${role}.${name}`,
    autocomplete: `section-${role} ${autocompleteToken}`,
    size: 32,
  });
  return (
    <Card title={t(`setup.${role}`)} note={t(`setup.${role}Help`)}>
      <div class="form" role="group" aria-label={t(`setup.${role}`)}>
        <Field {...fieldProps('name')} label={t('setup.fullName')} required />
        <Field {...fieldProps('email')} label={t('people.email')} hint={t('setup.contactHelp')} inputMode="email" />
        <Field {...fieldProps('phone', 'tel')} label={t('people.phone')} type="tel" />
      </div>
    </Card>
  );
}
