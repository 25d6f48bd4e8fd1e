// The English messages about how a study ended (common/schemas/study/standing.ts).

export const endings = {
  completed: 'The study has completed all its rounds',
  office: 'The study office ended the study early',
  departure: 'The study ended early, because {{names, list}} left and too few hospitals remained',
  cancelled: 'The study office has cancelled the study. There is no model',
  retired:
    'The study was created before Cloister 0.5.0, and ended when its server was updated. To train further, the study office creates a new study',
  unknown: 'The study ended early. The reason was not recorded',
  result: {
    round: 'Its result is the model of round {{round}} of {{planned}}',
    linear: 'Its result is the model of the linear stage',
    steps_one: 'Its result is the model after {{count}} step of round {{round}} of {{planned}}',
    steps_other: 'Its result is the model after {{count}} steps of round {{round}} of {{planned}}',
  },
  discarded_one: 'The one step of the unfinished round {{round}} was discarded',
  discarded_other: 'The {{count}} steps of the unfinished round {{round}} were discarded',
} as const;
