// People ask to join the village with an app, and its officers decide through the API.
import { randomUUID } from 'node:crypto';
import type { Client } from '../harness/client';

interface Address {
  readonly url: string;
}

type Fields = Readonly<Record<string, string>>;

/** An app that has the link. `status`, `number` and `code` are those of its last answer. */
export class Applicant {
  readonly secret = randomUUID();
  answer: Fields = {};

  constructor(
    private readonly server: Address,
    readonly link: string,
    readonly name = '',
  ) {}

  static async asks(server: Address, link: string, name: string, firm: string, contacts: Fields = {}) {
    const applicant = new Applicant(server, link, name);
    await applicant.send({ name, firm, ...contacts });
    return applicant;
  }

  async send(fields: Fields = {}, { url } = this.server): Promise<Fields> {
    const body = new URLSearchParams({ link: this.link, secret: this.secret, ...fields });
    this.answer = (await (await fetch(`${url}/oauth/join`, { method: 'POST', body })).json()) as Fields;
    return this.answer;
  }

  async status(): Promise<string | undefined> {
    return (await this.send())['status'];
  }
}

export const openLink = async (officer: Client): Promise<string> =>
  (await officer.does('openJoinLink', {}, 'joinLink { path }'))['joinLink'].path;

const requestsQuery = `{ joinRequests {
  id status name firm phone email
  match { id mandate { id } admits signsIn replacedContacts removedDelegates waitEndsAt mayApprove triesLeft }
  suggestion { enterprises { id } hasSignedInDelegate candidates { id isOfficer signsIn isLikely } }
} }`;

export const listRequests = async (viewer: Client) => (await viewer.ask(requestsQuery)).joinRequests;

/** The newest open request with the applicant's name. */
export const findRequest = async (viewer: Client, { name }: Applicant) =>
  (await listRequests(viewer)).findLast((request: { name: string }) => request.name === name);

/** Passes the request on, and returns the refusal's code if there is one. */
export async function passOn(coordinator: Client, applicant: Applicant, match: object = {}) {
  const { id: requestId } = await findRequest(coordinator, applicant);
  return coordinator.isRefused('matchJoinRequests', { matches: [{ requestId, ...match }] });
}

/** Builds the input of `decide` for a request that was passed on. */
export async function toDecision(
  viewer: Client,
  applicant: Applicant,
  verdict = 'FOR',
  number = applicant.answer['number'],
) {
  const { id: proposalId } = (await findRequest(viewer, applicant)).match;
  return { decisions: [{ proposalId, verdict, number }] };
}

/** Approves the request, and returns the refusal's code if there is one. */
export const approve = async (officer: Client, applicant: Applicant, number?: string) =>
  officer.isRefused('decide', await toDecision(officer, applicant, 'FOR', number));
