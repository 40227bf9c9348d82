/** A field in the input of a mutation, as the API's schema declares it. */
export interface InputField {
  readonly name: string;
  /** The name of its type in the API, such as "Decimal" or "MoneyInput". */
  readonly type: string;
  readonly isRequired?: boolean;
  readonly isList?: boolean;
  /** A fraction, which people type as a percentage. */
  readonly isShare?: boolean;
  readonly defaultValue?: string;
  /** The values of an enum. */
  readonly codes?: readonly string[];
  /** The fields of an object. */
  readonly fields?: readonly InputField[];
}
