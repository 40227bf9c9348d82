// A supplier or buyer is typed by its name. The browser suggests the known ones, and a new name is registered when the
// form is sent. Sending the form again finds that supplier, and makes no second one.
import { hash } from 'node:crypto';
import type { Refusal } from '@jointly/console-contract';
import { graphql } from '../../api/graphql';
import { refusalFields } from '../../api/refusal.query';
import { Field } from '../../components';
import type { Ask, Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { question } from '../../forms/questions';
import { refuse } from '../../forms/refuse';
import { useVisit, type MemberVisit } from '../../visit';
import { isNearlySame, simplify } from '../joint-actions/second-action';
import { loadSuppliers, onlyActive } from './parties';

type Suppliers = Awaited<ReturnType<typeof loadSuppliers>>;

const fieldName = 'supplierName';

const registerDocument = graphql(
  `
    mutation RegisterTypedSupplier($input: RegisterSupplierInput!) {
      registerSupplier(input: $input) {
        supplierId
        userErrors {
          ...RefusalFields
        }
      }
    }
  `,
  [refusalFields],
);

interface Props {
  readonly label: string;
  readonly suppliers: Suppliers;
  /** The path of the supplier's id in the mutation's input, for a draft. */
  readonly path?: string;
  readonly chosenId?: string | null | undefined;
  /** For a supplier that is too new to be in the list. */
  readonly name?: string | null | undefined;
}

export function SupplierField({ label, suppliers, path = 'supplierId', chosenId, name: newName }: Props) {
  const { draft } = useVisit();
  const id = draft?.values.get(path) ?? chosenId;
  const value = suppliers.find((supplier) => supplier.id === id)?.name ?? newName ?? undefined;
  return (
    <>
      <Field
        name={fieldName}
        label={label}
        value={value}
        list="suppliers"
        autocomplete="off"
        maxLength={200}
        required
      />
      <datalist id="suppliers">{onlyActive(suppliers).map(({ name }) => name && <option value={name} />)}</datalist>
    </>
  );
}

export const readSupplierName = (form: FormData): string => readText(form, fieldName).trim().replace(/\s+/g, ' ');

/** Case, accents and punctuation do not matter. An active supplier comes first, and then the one with the exact name. */
export function findByName(suppliers: Suppliers, typed: string) {
  const matches = suppliers.filter(
    ({ name }) => name === typed || (name && simplify(typed) && simplify(name) === simplify(typed)),
  );
  const candidates = onlyActive(matches).length > 0 ? onlyActive(matches) : matches;
  return candidates.find(({ name }) => name === typed) ?? candidates[0];
}

/** Asks before a name that differs from a known one by a typing mistake becomes a supplier. */
export const askAboutNewSupplier: Ask = async (form, visit) => {
  const typed = readSupplierName(form);
  const suppliers = typed ? await loadSuppliers(visit) : [];
  if (findByName(suppliers, typed)) return [];
  const similar = onlyActive(suppliers).find(({ name }) => name && isNearlySame(name, typed));
  return similar?.name ? [question('SIMILAR_SUPPLIER', typed, { name: similar.name }, fieldName)] : [];
};

/** Returns the id of the supplier with this name, which is registered if it is new. */
export async function findOrRegister(visit: MemberVisit, name: string, isBuyer = false): Promise<string | Refusal> {
  const known = findByName(await loadSuppliers(visit), name);
  if (known) return known.id;
  // The list of suppliers can lag behind. With the same key, the API then answers as it did the first time.
  const idempotencyKey = `supplier-${visit.format.field(visit.format.now)}-${hash('sha256', name)}`;
  const input = { name, idempotencyKey, ...(isBuyer && { isBuyer }), ...(visit.book && { book: visit.book.id }) };
  const { supplierId, userErrors } = (await visit.query(registerDocument, { input })).registerSupplier;
  const [error] = userErrors;
  return supplierId ?? (error ? { ...error, path: fieldName } : refuse('SUPPLIER_NOT_NAMED', fieldName));
}

/** Puts the id of the typed supplier at `path`. A form that has no such field names its supplier by the id. */
export const withTypedSupplier =
  (path: string, isBuyer = false): Check =>
  async (form, visit) => {
    if (!form.has(fieldName)) return form;
    const name = readSupplierName(form);
    const id = name ? await findOrRegister(visit, name, isBuyer) : refuse('SUPPLIER_NOT_NAMED', fieldName);
    if (typeof id !== 'string') return id;
    form.set(path, id);
    return form;
  };
