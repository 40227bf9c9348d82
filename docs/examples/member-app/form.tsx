// A form that shows why its action failed.
import { createContext, type ComponentChildren } from 'preact';
import { useContext, useState } from 'preact/hooks';

export type Action = (fields: Record<string, string>) => Promise<unknown>;

/** Reads the screen again. */
export const Reload = createContext(() => {});

export function Form({ action, button, children }: { action: Action; button: string; children?: ComponentChildren }) {
  const [error, setError] = useState('');
  const reload = useContext(Reload);
  const submit = (event: Event) => {
    event.preventDefault();
    const fields = Object.fromEntries(new FormData(event.target as HTMLFormElement)) as Record<string, string>;
    setError('');
    action(fields).then(reload, (cause: Error) => setError(cause.message));
  };
  return (
    <form onSubmit={submit}>
      {children}
      {error && <p role="alert">{error}</p>}
      <button>{button}</button>
    </form>
  );
}

export const Field = ({ label, name }: { label: string; name: string }) => (
  <label>
    {label} <input name={name} required />
  </label>
);
