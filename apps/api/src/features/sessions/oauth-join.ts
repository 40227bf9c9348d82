// The HTTP endpoint with which an app asks to join an association, as the page behind the invitation link does for a
// browser. The app makes up a `secret` and sends it with each call. It first gets a `number`, which the person tells an
// officer. It then calls again until the request is approved, and gets a `code` with which it signs in.
import { joinPath, type JoinServer, type JoinState } from '@jointly/console-contract';
import { ifSet } from '@jointly/kernel';
import { OAuthError, type Parameters, type Rule } from './oauth-request';

const linkPattern = new RegExp(`${joinPath}/(\\w+)/(\\w+)`);
const linkRule: Rule = [linkPattern, 'the link that an officer has sent, or its path'];
const secretRule: Rule = [/^[\w-]{32,200}$/, 'a random text of 32 to 200 letters, digits and hyphens, such as a UUID'];

/**
 * With the parameters `name` and `firm`, this adds a request, unless one with this `secret` exists. Without them, it
 * only reports the state of the request.
 */
export async function answerJoining(joining: JoinServer, parameters: Parameters) {
  const [, association = '', linkSecret = ''] = linkPattern.exec(parameters.required('link', linkRule)) ?? [];
  const visitor = { association, linkSecret, secret: parameters.required('secret', secretRule) };
  if (parameters.optional('withdraw', [/^true$/, 'the text true'])) await joining.withdraw(visitor);
  const isAsking = parameters.optional('name') ?? parameters.optional('firm');
  if (!isAsking) return toAnswer(await joining.stateOf(visitor));
  const contacts = ifSet({ phone: parameters.optional('phone'), email: parameters.optional('email') });
  const details = { name: parameters.required('name').trim(), firm: parameters.required('firm').trim(), ...contacts };
  return toAnswer(await joining.ask(visitor, details));
}

function toAnswer(state: JoinState) {
  const [refusal] = (state.is === 'OPEN' && state.refused) || [];
  if (refusal) throw new OAuthError('invalid_request', refusal.message, refusal.code);
  return {
    status: state.is,
    ...('associationName' in state && { association_name: state.associationName }),
    ...('number' in state && { number: state.number }),
    ...('code' in state && !state.isUsed && { code: state.code }),
  };
}
