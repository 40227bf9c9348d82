// Says what a notice would send, before it is sent.
import { Type } from '@sinclair/typebox';
import { isHourForMessages, localTime, SendNotice } from '@jointly/domain';
import { described, inputRefusals, nullable, oneLine } from '@jointly/kernel';
import { countSmsSegments } from '@jointly/messages';
import { defineDocument, directory } from '@jointly/read-models';
import { Arg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { userError, userErrorShape } from '../../core/graphql/types/mutation-payload';
import { forbidden } from '../../core/http/fault';
import { refusalNow } from '../../core/queries/refusal';
import { requireAssociation } from '../../core/queries/states';
import { readModelsOfKinds } from '../joint-actions/kinds';
import { wordNotice } from '../messages/notices';
import { loadAudience } from './audience';
import { mayWriteNotices, NoticeArgs } from './board.fields';

const count = (description: string) => described(Type.Integer(), description);

const previewShape = defineDocument('NoticePreview', 'The messages that a notice would send now.', {
  memberCount: count('How many enterprises find it on the page.'),
  unreachedNames: described(Type.Array(Type.String()), 'Those of them that no message reaches.'),
  mailCount: count('The people who get an e-mail.'),
  phoneCount: count('The telephones that get it. People who share one get it once.'),
  textMessage: described(Type.String(), 'Exactly what each telephone gets. It is never cut.'),
  segmentsPerPhone: count('The paid segments of `textMessage`. One holds 160 characters of GSM-7, or 70 of others.'),
  textMessageCount: count('The paid segments for all telephones together.'),
  waitsForMorning: described(Type.Boolean(), 'Whether it is night. Messages then go out at 7 o’clock.'),
  refusal: nullable(userErrorShape, 'Why `sendNotice` would be refused. Null if it would not.'),
});

class PreviewArgs extends NoticeArgs {
  @Arg(String, 'The words of the notice.')
  text!: string;
}

/** @throws Fault FORBIDDEN */
export const noticePreview = defineField('Query', 'noticePreview', {
  description: 'How many messages `sendNotice` would send. Only for those who may send the notice.',
  type: previewShape,
  args: PreviewArgs,
  cost: 5_000,
  waitsFor: [directory, readModelsOfKinds()],
  latest: true,
  async answer(viewer, args, models) {
    const actionId = args.actionId ?? undefined;
    if (!(await mayWriteNotices(actionId, viewer, models))) throw forbidden('You can’t send a notice here.');
    const text = oneLine(args.text);
    const [malformed] = inputRefusals(SendNotice.input, { text, recipientIds: [] });
    const refusal = malformed ?? (await refusalNow(SendNotice, { actionId }, viewer, models));
    const { members, unreachedIds, recipients } = await loadAudience(actionId, models);
    const unreached = await models.directory.enterprisesById(unreachedIds);
    const { short: textMessage } = await wordNotice(malformed ? '' : text, actionId, viewer.person, models);
    const phoneCount = recipients.filter(({ contact }) => contact === 'PHONE').length;
    const segmentsPerPhone = countSmsSegments(textMessage);
    const { timeZone } = await requireAssociation(models);
    return {
      memberCount: members.length,
      unreachedNames: unreached.flatMap(({ name }) => models.name(name) ?? []),
      mailCount: recipients.length - phoneCount,
      phoneCount,
      textMessage,
      segmentsPerPhone,
      textMessageCount: phoneCount * segmentsPerPhone,
      waitsForMorning: !isHourForMessages(localTime(models.clock.now(), timeZone).hour),
      refusal: refusal ? userError(refusal) : null,
    };
  },
});
