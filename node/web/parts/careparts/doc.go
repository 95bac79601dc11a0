// Package careparts has what several areas show of a person's care: records, plan, case conference,
// and the brief for assisting professions.
package careparts
