import { NamedError, platform, systemActor, type JsonObject, type PersonId } from '@jointly/kernel';
import type { CommandExecutor } from '@jointly/event-store';
import { newPersonId } from '@jointly/domain';
import type { Secrets } from '@jointly/privacy';
import type { TokenHolder } from './tokens';

/** The login could not be made an operator, so nobody could create an association. */
class NoOperator extends NamedError {
  constructor(why: string) {
    super(`The installation's operator can't be appointed: ${why}`);
  }
}

/**
 * Makes the holder of `login` an operator of the installation. This runs at every start. The commands have a fixed
 * idempotency key, so a repeat records nothing and returns the same person's id.
 * @throws NoOperator
 */
export async function appointFirstOperator(
  executor: CommandExecutor,
  secrets: Secrets,
  login: TokenHolder,
): Promise<PersonId> {
  const identity = secrets.identityKey(platform, login.issuer, login.subject);
  const run = async (type: string, data: JsonObject) => {
    const request = {
      type,
      association: platform,
      actor: systemActor,
      idempotencyKey: `first-operator:${identity}`,
      data,
    };
    const outcome = await executor.execute(request);
    if (outcome.refusal) throw new NoOperator(outcome.refusal.message);
    return outcome;
  };
  const personId = newPersonId((await run('RegisterPerson', { name: 'Operator', identity })).commandId);
  await run('LinkIdentity', { identity, personId });
  await run('AppointOperator', { personId });
  return personId;
}
