"""The tests that cannot run with two builds, by reason. A pattern is a glob for a test's ID below tests/functional."""

LEFT_OUT = {
    "it measures the memory, the timing or the signals of one process": [
        "serve/test_memory.py::*", "serve/test_overload.py::*", "serve/test_process.py::*", "serve/test_stalls.py::*"],
    "the first build's scan changes the token file, which is not rewound": ["scan/*::test_the_token_is_read_again_when_it_rotates"],
    "both servers write Events to one fake API server, after their answers": ["serve/test_refusal_events.py::*"],
    "two servers notice a changed file at different moments": ["serve/test_reload.py::*"],
    "it holds a review back, but the builds are asked one after the other": [
        "serve/*::test_a_drain_answers_a_review_that_waits", "serve/*::test_a_waiting_body_stays_charged",
        "serve/*::test_reviews_wait_for_their_turn_while_others_are_answered"],
    "a pipe can be read by only one server": ["serve/*::test_a_token_from_a_pipe_serves_every_read"],
    "it writes to a connection itself, so the twin gets nothing": [
        "serve/test_limits.py::test_case_*", "serve/test_limits.py::test_target",
        "serve/*::test_pipelined_reviews_are_answered_in_order", "serve/*::test_case_041_no_answer_is_a_redirect_on_either_port"],
    "it examines the program's file, which is a script here": [
        "serve/*::test_the_bill_of_materials_*", "serve/*::test_each_purl_names_the_source_package_for_grype"],
}
