import '../field/main.js';
