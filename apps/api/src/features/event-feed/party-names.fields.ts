// Gives a program the names that the feed has only as ciphertext.
import { ID } from '@nestjs/graphql';
import { ArrayMaxSize } from 'class-validator';
import { pick } from 'es-toolkit';
import { defineDocument, directory, enterpriseShape } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { forbidden } from '../../core/http/fault';
import { FeedReaders } from './feed-readers.service';

/** The type links to no other type, so that a program's key can't reach further data through it. */
const shape = defineDocument(
  'PartyName',
  'The present name of an enterprise or a supplier, for a program.',
  pick(enterpriseShape.properties, ['id', 'name', 'memberNumber']),
);

class PartyNamesArgs {
  @OptionalArg([ID], 'Up to 1,000 ids from events. Unknown ones are left out. Absent for all, without duplicates.')
  @ArrayMaxSize(1_000, { message: 'must be 1,000 at most' })
  ids?: string[] | null;
}

const wholeList = { first: 1_000_000 };

const maxWaitMs = 2_000;

export const partyNames = defineField('Query', 'partyNames', {
  description:
    'The names and member numbers of enterprises, and then the names of suppliers. Only for a program whose key has the scope NAMES.',
  type: [shape],
  args: PartyNamesArgs,
  cost: 1_000,
  inject: [FeedReaders],
  async resolve({ ids }: PartyNamesArgs, { context, models }, readers) {
    const { association, scopes } = await readers.admit(context);
    if (!scopes?.includes('NAMES')) throw forbidden('This needs a program’s key with the scope NAMES.');
    const { directory: parties, status, head } = models.of(association);
    // The directory first catches up with the log, so that it knows every party that the feed has mentioned.
    await status.waitFor([directory.name], await head(), maxWaitMs);
    const enterprises = ids ? await parties.enterprisesById(ids) : (await parties.enterprises(wholeList)).entries;
    const suppliers = ids ? await parties.suppliersById(ids) : (await parties.suppliers(wholeList)).entries;
    return [...enterprises, ...suppliers];
  },
});
