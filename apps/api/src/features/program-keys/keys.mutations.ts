// The mutations on program keys, with which programs read the event feed. A new key's secret is shown only once.
import { Field } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { CreateProgramKey, keyFields, newProgramKeyId, ResumeProgramKey, RevokeProgramKey } from '@jointly/domain';
import { formatSecret, hashSecret } from '../../core/auth/program-keys';
import { defineMutation } from '../../core/commands/define-mutation';
import type { Answer, MutationHandler } from '../../core/commands/handler';
import { mutation } from '../../core/commands/mutation';
import type { Envelope } from '../../core/graphql/types/mutation-payload';
import { payloadType } from '../../core/commands/payload';

const keySchema = Type.Object(keyFields);

const Payload = payloadType({ name: CreateProgramKey.type, created: 'programKeyId' });
// The payload's class is generated, so the decorator for its further field `secret` is called as a function.
Field(() => String, {
  nullable: true,
  description:
    'What the program sends as its bearer token. Only its hash is stored. Null if the mutation was refused or repeated: if the first answer was lost, revoke the key and make another.',
})(Payload.prototype as object, 'secret');

const createProgramKey = defineMutation(
  { ...CreateProgramKey, input: keySchema },
  {
    type: Payload,
    async resolve({ idempotencyKey, ...key }: Envelope, { run }): Promise<Answer & { secret: string | null }> {
      let secretToShow: string | null = null;
      const create: MutationHandler = async ({ send, keys, association, actor }, data) => {
        // The secret is derived from the idempotency key, and is not random. A repeated request must send the same
        // hash, or it would be refused as a different command.
        const secret = formatSecret(association, keys.secrets.programKey(association, actor, idempotencyKey));
        const outcome = await send(CreateProgramKey, { ...data, secretHash: hashSecret(secret) });
        if (!outcome.repeated) secretToShow = secret;
        return outcome;
      };
      const answer = await run({ idempotencyKey }, key, create, { created: newProgramKeyId });
      return { ...answer, secret: secretToShow };
    },
  },
);

export const keyMutations = [createProgramKey, mutation(ResumeProgramKey), mutation(RevokeProgramKey)];
