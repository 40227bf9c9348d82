/** The hours from which to choose when messages come. Nothing is sent at night. */
export const hours = Array.from({ length: 14 }, (_, index) => [index + 7, `${index + 7}:00`] as const);
