// The default number of days within which an invitation must first be used. The help shows it without loading any schema.

export const invitedDays = 14;
