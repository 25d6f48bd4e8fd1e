// The English texts for training hours, the start at login, and studies that the command line runs.

export const unattended = {
  hours: {
    title: 'Training hours',
    limit: 'Train only at certain times',
    from: 'From',
    until: 'Until',
    weekends: 'Also all day on Saturday and Sunday',
    zone: 'Time zone: {{zone}}',
    invalid: 'Enter two different times, such as 19:00 and 07:00.',
    save: 'Save hours',
    saved: 'The training hours were saved.',
    outside: 'Paused outside the training hours.',
    resumes: 'Training resumes on {{time}}. Leave Cloister open.',
  },
  elsewhere: {
    tag: 'Command line',
    runs: 'The command line is running this study.',
    next: 'The app does not show that connection. To continue the study here, first stop cloister join or its service.',
  },
  login: {
    title: 'Start at login',
    start: 'Open Cloister when I log in',
    help: 'Running studies then resume. If your data has a passphrase, they wait until you enter it.',
  },
};
