// Finds the associations that know a telephone number or an e-mail address, without decrypting all contacts each time.
import { compact, memoize } from 'es-toolkit';
import type { Installation } from '@jointly/installation';
import type { AssociationId } from '@jointly/kernel';
import { directory, type AssociationDocument } from '@jointly/read-models';
import { filterAsync } from '../../core/queries/filter-async';
import { PerAssociation } from '../../core/queries/per-association';
import { withContacts } from '../parties/contacts';
import { Turns } from './in-groups';
import { shortId } from './letters.service';
import { listPeople, loadUnlessErased } from './people';

/**
 * Brings a typed text into the form in which contacts are stored, once as a telephone number and once as an e-mail
 * address. The association's country completes a number that has no country code.
 */
export const readTypedContacts = (typedText: string, association: AssociationDocument) =>
  withContacts({ phone: typedText, email: typedText }, () => Promise.resolve(association as never));

/**
 * The index has only keyed hashes of contacts, and only in memory. An association's hashes are made again after its
 * next event, so a corrected or erased contact disappears.
 */
export class ContactIndex {
  private readonly entries;
  private readonly turns = new Turns();

  constructor(private readonly installation: Installation) {
    this.entries = new PerAssociation(installation, (association) => this.hashContacts(association));
  }

  /** @param recipient a contact as it was typed, or the end of a person's id */
  async findAssociations(recipient: string): Promise<AssociationId[]> {
    const { models, keys } = this.installation;
    const head = await models.head();
    await models.status.waitFor([directory.name], head, 60_000);
    // A typed number depends on the association's country, so it is hashed once for each time zone and locale.
    const hashRecipient = memoize(
      async (association: AssociationDocument) => {
        const contacts = Object.values(await readTypedContacts(recipient, association)) as string[];
        return [recipient, ...contacts].map(keys.secrets.fingerprint);
      },
      { getCacheKey: ({ timeZone, locale }) => `${timeZone} ${locale}` },
    );
    const matches = await filterAsync([...(await this.entries.at(head)).values()], async ({ association, hashes }) =>
      (await hashRecipient(association)).some((hash) => hashes.has(hash)),
    );
    return matches.map(({ association }) => association.id);
  }

  private async hashContacts(id: AssociationId) {
    await this.turns.next();
    const models = this.installation.models.of(id);
    const association = await loadUnlessErased(models);
    if (!association) return undefined;
    const texts = (await listPeople(models)).flatMap((person) =>
      compact([shortId(person.id), models.uncachedName(person.phone), models.uncachedName(person.email)]),
    );
    return { association, hashes: new Set(texts.map(this.installation.keys.secrets.fingerprint)) };
  }
}
