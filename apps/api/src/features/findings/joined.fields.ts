// Lists for auditors the people who joined through the association's invitation link. Each got a mandate, which is the
// right to act for a member, from two officers and without a signed document. So an auditor may want to check them.
import { ArgsType } from '@nestjs/graphql';
import { sortBy } from 'es-toolkit';
import type { Instant } from '@jointly/kernel';
import { directory, mandateShape } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { DateTime } from '../../core/graphql/types/scalars';
import { withinPermit } from '../accounts/book-rights';
import { accessShape } from '../audit/access.fields';

@ArgsType()
class JoinedArgs {
  @OptionalArg(DateTime, 'Only mandates that were passed on from then on.')
  periodStartsAt?: Instant | null;

  @OptionalArg(DateTime, 'Only mandates that were passed on before then.')
  periodEndsAt?: Instant | null;
}

/** @throws Fault FORBIDDEN */
export const joinedByLink = defineField(accessShape, 'joinedByLink', {
  description:
    'The mandates that people asked for by the association’s link, the oldest first. Each names the two officers who let the person in. An auditor gets those of the permit’s period.',
  type: [mandateShape],
  args: JoinedArgs,
  cost: 1_000,
  waitsFor: [directory],
  async answer(viewer, args, models) {
    const { periodStartsAt: from, periodEndsAt: until } = await withinPermit(viewer, args);
    const approved = (await models.directory.mandates()).filter(
      ({ isByRequest, confirmedById }) => isByRequest && confirmedById,
    );
    return sortBy(
      approved.filter(({ start }) => (!from || from <= start) && (!until || start < until)),
      ['start'],
    );
  },
});
