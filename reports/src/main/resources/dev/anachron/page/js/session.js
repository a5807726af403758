// What is open on the page now.

/** @type {{theme: string, linked: boolean, stage: ?, experiment: ?, tasks: ?, takenOver: ?, lesson: ?}} */
export const session = { theme: 'light', linked: false, stage: null, experiment: null, tasks: null, takenOver: null, lesson: null };
