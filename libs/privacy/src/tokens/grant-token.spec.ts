import { associationId, type EnterpriseId, type Instant, type PersonId } from '@jointly/kernel';
import { wrap } from '../gcm';
import { consistencyTokens, deriveSecrets, feedTokens, type FeedGrant } from '..';

const secrets = deriveSecrets(Buffer.alloc(32, 1));
const tokens = feedTokens(secrets.feed);

const grant: FeedGrant = {
  association: associationId('reop'),
  person: 'person_hawi' as PersonId,
  of: { kind: 'ASSET', id: 'asset_press' },
  under: { enterpriseId: 'enterprise_hawi' as EnterpriseId, mandateId: 'mandate_1' },
  expiresAt: '2026-12-01T00:00:00.000Z' as Instant,
};

describe('the token of a calendar feed', () => {
  it('is decoded to the same grant by another server with the same secret', () => {
    expect(feedTokens(secrets.feed).decode(tokens.encode(grant))).toEqual(grant);
  });

  it('fits into a URL path of under 205 characters, even with the longest ids', () => {
    const id = '0123456789abcdef'.repeat(2);
    const long: FeedGrant = {
      ...grant,
      person: `person_${id}` as PersonId,
      of: { kind: 'ASSET', id: `asset_${id}` },
      under: { enterpriseId: `enterprise_${id}` as EnterpriseId, mandateId: `mandate_${id}` },
    };
    const token = tokens.encode(long);
    expect(`/calendar/${token}.ics`.length).toBeLessThan(205);
    expect(tokens.decode(token)).toEqual(long);
    const earlier = wrap(secrets.feed, Buffer.from(JSON.stringify(long)), '["calendar-feed"]').toString('base64url');
    expect(tokens.decode(earlier)).toEqual(long);
  });

  it('is still read if only the digits of its ids are packed, as release 0.7 wrote it', () => {
    const text = `reop person_\0${'\x01'.repeat(16)} ENTERPRISE enterprise_hawi 1 enterprise_hawi mandate_1`;
    const earlier = wrap(secrets.feed, Buffer.from(text, 'latin1'), '["calendar-feed"]').toString('base64url');
    const of = { kind: 'ENTERPRISE', id: 'enterprise_hawi' };
    const expiresAt = '1970-01-01T00:00:00.001Z';
    expect(tokens.decode(earlier)).toEqual({ ...grant, person: `person_${'01'.repeat(16)}`, of, expiresAt });
  });

  it('does not reveal its content, and differs each time', () => {
    const first = tokens.encode(grant);
    const second = tokens.encode(grant);
    expect(first).toMatch(/^[\w-]+$/);
    expect(first).not.toBe(second);
    expect(Buffer.from(first, 'base64url').toString('latin1')).not.toMatch(/reop|hawi|press/);
  });

  it.each([
    ['an empty one', ''],
    ['garbage', 'not a token at all'],
    ['one of another installation', feedTokens(deriveSecrets(Buffer.alloc(32, 2)).feed).encode(grant)],
    [
      'a consistency token',
      consistencyTokens(secrets.token, { logId: 'log', restoreEpoch: 0 }).encode(grant.association, 7n),
    ],
  ])('is invalid: %s', (_, token) => {
    expect(tokens.decode(token)).toBeUndefined();
  });

  it('is invalid if any of its characters was changed', () => {
    const token = tokens.encode(grant);
    for (let index = 0; index < token.length - 1; index++) {
      const other = token[index] === 'A' ? 'B' : 'A';
      expect(tokens.decode(token.slice(0, index) + other + token.slice(index + 1))).toBeUndefined();
    }
  });
});
