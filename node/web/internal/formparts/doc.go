// Package formparts draws the questions of an assessment form and reads their answers.
package formparts
