// Recognises a supplier or buyer by its name, whether it is registered or not.
import { omit } from 'es-toolkit';
import { deriveRecordId, type RecordStatement } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { directory, wholeList } from '@jointly/read-models';
import { plain } from '../../../core/lists/search';

type Party = Pick<RecordStatement, 'supplierId' | 'partyName'>;

const articleOrLegalForm = /^the\s|([\s,]+(ltd|limited|plc|llc|inc|co|gmbh|sa|sarl|sas|sl|srl|ltda))+$/gi;

const toNameKey = (name: string | null = null): string =>
  plain((name ?? '').replaceAll('.', '').trim().replaceAll(articleOrLegalForm, ''));

/** An import asks about thousands of parties, so the names are decrypted only once. */
export const loadPartyNames = (models: ReadModels) =>
  models.cache.answer(directory.name, 'names of parties', async () => {
    const { entries: suppliers } = await models.directory.suppliers(wholeList);
    const { entries: members } = await models.directory.enterprises(wholeList);
    const registered = { members, suppliers };
    const keysById = new Map([...suppliers, ...members].map(({ id, name }) => [id, toNameKey(models.name(name))]));
    /** The key is the same for all spellings of a party's name. It is empty without a party. */
    const keyOf = ({ supplierId, partyName }: Party): string =>
      supplierId ? keysById.get(supplierId) || supplierId : toNameKey(partyName);
    function listNamedLike(party: Party, among: 'members' | 'suppliers'): string[] {
      const key = keyOf(party);
      return key ? registered[among].filter(({ id }) => keysById.get(id) === key).map(({ id }) => id) : [];
    }
    /** Like the id of a new record, but the same whether its party is registered or only named. */
    const identify = (record: Parameters<typeof deriveRecordId>[0]): string =>
      deriveRecordId({ ...omit(record, ['supplierId']), partyName: keyOf(record) });
    return { keyOf, identify, listNamedLike };
  });
