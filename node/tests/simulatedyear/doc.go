// Package simulatedyear enters a simulated year at three balai, and compares every report with what happened.
package simulatedyear
