// The language of an association. People who have chosen none get their messages in it.
import { Type, type Static } from '@sinclair/typebox';
import { defineCommand, described, recordAs, type Refusal } from '@jointly/kernel';
import { refusal } from '../../framework/refusals';
import { objectSchema } from '../../framework/schemas';
import { associationStream } from '../../framework/streams';
import { byCoordinator } from './officers';
import type { AssociationState } from './state';
import type { AssociationEvent } from './events';

export function localeRefusal(locale: string): Refusal | undefined {
  try {
    Intl.getCanonicalLocales(locale);
    return undefined;
  } catch (error) {
    if (error instanceof RangeError) return refusal('UNKNOWN_LOCALE');
    throw error;
  }
}

const input = objectSchema({
  locale: described(Type.String({ minLength: 2, maxLength: 35 }), 'Its language, as a tag of BCP 47: am-ET, fr-SN.'),
});

export const ChangeLanguage = defineCommand<
  Static<typeof input>,
  AssociationState,
  Record<never, never>,
  AssociationEvent
>({
  type: 'ChangeLanguage',
  description:
    'A coordinator changes the association’s language. Suppliers, and people who have chosen no language, get their messages in it.',
  stream: ({ association }) => associationStream(association),
  input,
  policies: [byCoordinator, ({ data }) => localeRefusal(data.locale)],
  decide: recordAs('LanguageChanged'),
});
