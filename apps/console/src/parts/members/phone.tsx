export const Phone = ({ number }: { readonly number: string | null | undefined }) =>
  number ? <a href={`tel:${number}`}>{number}</a> : null;
