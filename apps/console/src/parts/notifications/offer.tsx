// The cards that offer to turn on push notifications, and to put Jointly on a phone's home screen. Only the browser
// knows what it can do. So the cards have advice for every case, all hidden, and the script browser/notifications.ts
// shows the parts whose `data-when` applies.
import type { ComponentChildren } from 'preact';
import { graphql, type ResultField } from '../../api/graphql';
import { Button, Card, Hidden, MutationForm, Notice, Row, Stack, type WithChildren } from '../../components';
import { useMemberVisit, type MemberVisit } from '../../visit';

const document = graphql(`
  query PushOffer {
    pushOffer {
      publicKey
      sessionId
    }
  }
`);

/** Null if this installation sends no notifications. */
type Offer = ResultField<typeof document, 'pushOffer'> | null;

export const loadPushOffer = async ({ query }: MemberVisit): Promise<Offer> => (await query(document)).pushOffer;

/**
 * The cases that the script tells apart. One of the first six always applies, and the last three can apply beside it.
 * - `blocked`: the person has denied the permission. `unable`: the browser or the server has no notifications.
 * - `iphone`: they work only from the home screen. `web-view`: the page is open inside a chat app.
 * - `installable`: the browser offers the home screen. `only-installable`: and there is no other advice to give.
 */
type Situation =
  | 'off'
  | 'on'
  | 'blocked'
  | 'unable'
  | 'iphone'
  | 'web-view'
  | 'installable'
  | 'only-installable'
  | 'failed';

const When = ({ is, children }: WithChildren & { readonly is: Situation }) => (
  <div data-when={is} hidden>
    {children}
  </div>
);

const Steps = ({ of }: { readonly of: readonly ComponentChildren[] }) => (
  <Stack isTight>
    {of.map((step, index) => (
      <p>
        {index + 1}. {step}
      </p>
    ))}
  </Stack>
);

interface RootProps extends WithChildren {
  readonly offer: Offer;
  /** On Home, the card is shown only if it has something to offer, and has not been dismissed. */
  readonly isOptional?: boolean;
  /** Set if the page knows that the server has a subscription for this session. */
  readonly isSubscribed?: boolean;
}

function Root({ offer, isOptional, isSubscribed, children }: RootProps) {
  return (
    <div
      id="notifications"
      data-key={offer?.publicKey}
      data-optional={isOptional}
      data-subscribed={isSubscribed || undefined}
      hidden
    >
      {children}
    </div>
  );
}

/** The script asks the browser for a subscription, fills in the form's fields, and then sends it. */
function TurnOn() {
  const { t } = useMemberVisit();
  return (
    <MutationForm id="turn-on" mutation="subscribeToPush">
      <Hidden values={{ endpoint: '', p256dh: '', auth: '' }} />
      <Button>{t('push.turnOn')}</Button>
    </MutationForm>
  );
}

/** What to do in each browser in which notifications are not on. */
function Ways({ offer, children }: WithChildren & { readonly offer: Offer }) {
  const { t, linkTo, address } = useMemberVisit();
  const getCode = <a href={linkTo('devices')}>{t('push.getCode')}</a>;
  const signInAddress = `${address.origin}/enter`;
  return (
    <>
      <When is="off">{t('push.why')}</When>
      <When is="only-installable">{t('push.whyInstall')}</When>
      <When is="blocked">{t('push.blocked')}</When>
      <When is="iphone">
        <Steps of={[getCode, t('push.iphone'), t('push.turnOnThere')]} />
      </When>
      <When is="web-view">
        <p>{t('push.webView')}</p>
        <Steps of={[getCode, t('push.openBrowser', { address: signInAddress }), t('push.turnOnThere')]} />
      </When>
      <When is="failed">
        <Notice tone="bad">{t('push.failed')}</Notice>
      </When>
      <Row>
        <When is="off">{offer && <TurnOn />}</When>
        <When is="web-view">
          <button type="button" data-copy={signInAddress}>
            {t('push.copyAddress')}
          </button>
        </When>
        <When is="installable">
          <Button type="button" id="install">
            {t('push.install')}
          </Button>
        </When>
        {children}
      </Row>
    </>
  );
}

/** The small card on Home. It never opens the browser's question by itself. */
export function HomeScreenCard({ offer }: { readonly offer: Offer }) {
  const { t } = useMemberVisit();
  return (
    <Root offer={offer} isOptional>
      <Card title={t('push.offerTitle')}>
        <Stack isTight>
          <Ways offer={offer}>
            <Button type="button" id="not-now" look="quiet">
              {t('push.notNow')}
            </Button>
          </Ways>
        </Stack>
      </Card>
    </Root>
  );
}

/** The card on "Your devices", which also says why this browser gets no notifications. */
export function ThisDevice({ offer, isSubscribed }: { readonly offer: Offer; readonly isSubscribed: boolean }) {
  const { t } = useMemberVisit();
  return (
    <Root offer={offer} isSubscribed={isSubscribed}>
      <Card title={t('push.thisDevice')}>
        <Stack isTight>
          <When is="on">{t('push.isOn')}</When>
          <When is="unable">{t(offer ? 'push.unable' : 'push.notOffered')}</When>
          <Ways offer={offer}>
            <When is="on">
              {offer && (
                <MutationForm mutation="sendTestPush" values={{ sessionId: offer.sessionId }}>
                  <Button>{t('push.sendTest')}</Button>
                </MutationForm>
              )}
            </When>
            <When is="on">
              {offer && (
                <MutationForm id="turn-off" mutation="unsubscribeFromPush">
                  <Button>{t('push.turnOff')}</Button>
                </MutationForm>
              )}
            </When>
          </Ways>
        </Stack>
      </Card>
    </Root>
  );
}
