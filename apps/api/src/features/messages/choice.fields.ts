// The query for a person's own choices about messages: the channels, the hour and the language.
import { Type, type Static } from '@sinclair/typebox';
import { contactSchema, defaultMessageHour } from '@jointly/domain';
import { described, nullable } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { loadMessages, refusedContacts } from '../../core/queries/messages';

const contacts = Type.Array(contactSchema);

const choiceShape = defineDocument('MessageChoice', 'How a person wants to get messages.', {
  offered: described(contacts, 'The ways on which this installation can send messages.'),
  stopped: described(contacts, 'The ways on which they want no messages.'),
  refused: described(contacts, 'Their contacts that do not exist. Nothing is sent there until they are entered again.'),
  hour: described(Type.Integer(), 'The hour of the daily message, by the association’s clocks.'),
  language: nullable(Type.String(), 'The language that they chose, such as "fr". Null for that of the association.'),
});

export const myMessages = defineField('Query', 'myMessages', {
  description: 'On which ways, at which hour and in which language the viewer gets messages.',
  type: choiceShape,
  waitsFor: [],
  // A person may ask this even if they have no role or mandate in the association.
  isAboutViewer: () => true,
  async answer({ person }, _args, models): Promise<Static<typeof choiceShape>> {
    const state = await loadMessages(person, models);
    const { stopped, hour = defaultMessageHour, language = null } = state.choice;
    const refused = await refusedContacts(person, state, models);
    return { offered: [...models.contacts], stopped, refused, hour, language };
  },
});
