// The language of an association. People who have chosen none get their messages in it.
import { described, recordAs, type Refusal } from '@jointly/kernel';
import { refusal } from '../../framework/refusals';
import { byCoordinator } from './officers';
import { associationCommand } from './define';
import { localeSchema } from '../../party-states/association/events';

/** Returns a refusal if the text is no well-formed language tag. `Intl` throws a RangeError for such a text. */
export function localeRefusal(locale: string): Refusal | undefined {
  try {
    Intl.getCanonicalLocales(locale);
    return undefined;
  } catch (error) {
    if (error instanceof RangeError) return refusal('UNKNOWN_LOCALE');
    throw error;
  }
}

export const ChangeLanguage = associationCommand({
  type: 'ChangeLanguage',
  description:
    'A coordinator changes the association’s language. Suppliers, and people who have chosen no language, get their messages in it. One person is enough: it changes no money, rights or evidence.',
  fields: {
    locale: described(localeSchema, 'Its language, as a tag of BCP 47: am-ET, fr-SN.'),
  },
  rules: [byCoordinator, ({ data }) => localeRefusal(data.locale)],
  decide: recordAs('LanguageChanged'),
});
