/** Says why something can't be done. It goes right beside the cause. @param props.code the lines that are to blame */
export function Problem({ message, code }: { message?: string | undefined; code?: string | undefined }) {
  if (!message) return null;
  return (
    <div class="ui-problem" role="alert">
      <p>{message}</p>
      {code && (
        <pre class="ui-scroll" tabIndex={0}>
          {code}
        </pre>
      )}
    </div>
  );
}
