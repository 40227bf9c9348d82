// A member signs in, and sees their tasks, orders, bills, savings and all joint actions on one screen that stays current.
import { render } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { listen, send } from './api';
import { OpenBill } from './bills';
import { Feed } from './feed';
import { Field, Form, Reload } from './form';
import { firmFields, homeQuery, money, type Firm, type Home } from './home';
import { BulkPurchase, Round } from './orders';
import { sendCode, signIn, signOut, stored } from './session';

function SignIn() {
  const [isSent, setSent] = useState(false);
  return (
    <>
      <h1>Sign in</h1>
      <Form button="Send me a code" action={({ to = '' }) => sendCode(to).then(() => setSent(true))}>
        <Field label="Phone or e-mail" name="to" />
        {isSent && <p role="status">If we know you, a code is on its way.</p>}
      </Form>
      <Form button="Sign in" action={({ code = '' }) => signIn(code).then(() => location.reload())}>
        <Field label="Code, or both of its halves" name="code" />
      </Form>
    </>
  );
}

function Enterprise({ firm: { id, name, baskets, bills, results }, reload }: { firm: Firm; reload: () => void }) {
  useEffect(
    () => listen(`subscription ($id: ID!) { enterpriseChanged(id: $id) { ${firmFields} } }`, { id }, reload),
    [id],
  );
  return (
    <>
      <h2>{name}</h2>
      {baskets?.map((basket) => (
        <Round key={basket.id} basket={basket} enterpriseId={id} />
      ))}
      {bills?.map((bill) => (
        <OpenBill key={bill.id} bill={bill} />
      ))}
      {results && <p>Saved: {money(results.saved)}</p>}
    </>
  );
}

const inWords = (command: string | null) =>
  command?.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`) ?? 'pay a bill';

function FirstScreen() {
  const [home, setHome] = useState<Home>();
  const [error, setError] = useState('');
  const reload = () =>
    void send<Home>(homeQuery)
      .then(setHome)
      .then(
        () => setError(''),
        (cause: Error) => setError(cause.message),
      );
  useEffect(() => {
    reload();
    return listen('subscription { myTasksChanged { command subject { id } } }', {}, reload);
  }, []);
  if (!home) return <p role="status">{error || 'Loading…'}</p>;
  const { me, association, bulkPurchases } = home;
  const orders = bulkPurchases.nodes.map(({ part }) => part?.commitment?.counts);
  const baskets = me.enterprises.flatMap((firm) => firm.baskets ?? []).filter(({ status }) => status === 'FILLED');
  const tasks = me.toDo.map(({ command }) => inWords(command));
  if ([...orders, ...baskets.map(({ isPaidAhead }) => isPaidAhead)].includes(false)) tasks.push('check your order');
  return (
    <Reload.Provider value={reload}>
      <h1>{me.person?.name}</h1>
      {error && <p role="alert">{error}</p>}
      <p>{tasks.length === 0 ? 'Nothing to do.' : `To do: ${tasks.join(', ')}.`}</p>
      {bulkPurchases.nodes.map((purchase) => (
        <BulkPurchase key={purchase.id} purchase={purchase} currency={association.currency} />
      ))}
      {me.enterprises.map((firm) => (
        <Enterprise key={firm.id} firm={firm} reload={reload} />
      ))}
      <Feed />
      <Form button="Sign out" action={signOut} />
    </Reload.Provider>
  );
}

const main = document.querySelector('main');
if (!main) throw new Error('The page has no <main> element.');
render(stored() ? <FirstScreen /> : <SignIn />, main);
