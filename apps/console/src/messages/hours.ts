/** The hours at which a person can have messages sent, 7:00 to 20:00, with their labels. Nothing is sent at night. */
export const hours = Array.from({ length: 14 }, (_, index) => [index + 7, `${index + 7}:00`] as const);
