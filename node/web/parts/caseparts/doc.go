// Package caseparts has what several areas show of a case: its card, tags, lead and letters.
package caseparts
