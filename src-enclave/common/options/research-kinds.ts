// The kinds of research that a project or a study can state. schemas/datasets/duo.ts checks them against a dataset's permitted uses.

export const researchKinds = ['methods', 'general', 'health', 'disease', 'genetic', 'ancestry'] as const;
