/** The placeholder for a payment without a reference, such as one in cash. The API requires a reference. */
export const noReference = '–';

/** Returns the reference that people see, which is never the placeholder. */
export const getReference = ({ reference }: { readonly reference: string | null }) =>
  reference === noReference ? undefined : reference;
