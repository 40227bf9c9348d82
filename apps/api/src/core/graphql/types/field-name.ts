/** The field for a command or a type: `RegisterDemand` is `registerDemand`. */
export const fieldName = (type: string): string => type.charAt(0).toLowerCase() + type.slice(1);
